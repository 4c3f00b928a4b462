// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./door.en.js";
import { ko } from "./door.ko.js";

export const messages = catalogue(en, ko);
