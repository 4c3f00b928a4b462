// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./keys.en.js";
import { ko } from "./keys.ko.js";

export const messages = catalogue(en, ko);
