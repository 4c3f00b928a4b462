// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./hall.en.js";
import { ko } from "./hall.ko.js";

export const messages = catalogue(en, ko);
